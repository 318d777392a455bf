"use strict";
// The page sends the simulator first, with its translation, and then questions. Each is answered before the next.
// The page is notified only of an error that is thrown outside a promise.
onmessage = ({ data }) => start(data).catch(error => setTimeout(() => { throw error; }));

function decodeBase64(text) {
  if (Uint8Array.fromBase64) return Uint8Array.fromBase64(text);
  const binary = atob(text), bytes = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

// The characters of base64 that are unpacked at a time. It is a multiple of four, so that each chunk decodes on its own.
const chunkLength = 1 << 18;

// unpack returns the simulator, which is compressed and in base64, as a response that arrives in chunks. It uses no Blob,
// because WebKit cannot read one in the worker of a page on disk.
function unpack(text) {
  let start = 0;
  const compressed = new ReadableStream({
    pull(controller) {
      controller.enqueue(decodeBase64(text.slice(start, start + chunkLength)));
      start += chunkLength;
      if (start >= text.length) controller.close();
    },
  });
  return new Response(compressed.pipeThrough(new DecompressionStream("gzip")), { headers: { "Content-Type": "application/wasm" } });
}

// compile lets other threads validate the code while this one unpacks the rest. The page keeps the result for the next worker.
async function compile(text) {
  const module = await WebAssembly.compileStreaming(unpack(text))
    .catch(async () => WebAssembly.compile(await unpack(text).arrayBuffer())); // the browser may stream only a download
  try {
    postMessage(module);
  } catch {
    // The browser cannot share it, so the next worker compiles it again.
  }
  return module;
}

async function start([program, translation]) {
  self.translation = translation;
  const go = new Go();
  const instance = await WebAssembly.instantiate(typeof program === "string" ? await compile(program) : program, go.importObject);
  self.ready = () => {
    onmessage = ({ data }) => postMessage(answer(data));
    postMessage("ready");
  };
  await go.run(instance);
  throw new Error("the Go program exited");
}
