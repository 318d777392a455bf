"use strict";
// The page sends the simulator first, compressed and in base64, with its translation, and then questions.
// Each is answered before the next.
// The page is notified only of an error that is thrown outside a promise.
onmessage = ({ data }) => start(data).catch(error => setTimeout(() => { throw error; }));

async function start([data, translation]) {
  self.translation = translation;
  const text = atob(data), packed = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) packed[i] = text.charCodeAt(i);
  // WebKit cannot read a Blob in the worker of a page on disk.
  const program = await new Response(new Response(packed).body.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  const go = new Go();
  const { instance } = await WebAssembly.instantiate(program, go.importObject);
  self.ready = () => {
    onmessage = ({ data }) => postMessage(answer(data));
    postMessage("ready");
  };
  await go.run(instance);
  throw new Error("the Go program exited");
}
