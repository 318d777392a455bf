"use strict";
// The page sends the simulator first, with its translation, and then questions. Each is answered before the next.
// The page is notified only of an error that is thrown outside a promise.
onmessage = ({ data }) => start(data).catch(error => setTimeout(() => { throw error; }));

// compile takes the simulator compressed and in base64. The page keeps the result for the next worker.
async function compile(data) {
  const text = atob(data), packed = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) packed[i] = text.charCodeAt(i);
  // WebKit cannot read a Blob in the worker of a page on disk.
  const program = await new Response(new Response(packed).body.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  const module = await WebAssembly.compile(program);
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
