"use strict";
// The page sends the simulator first, compressed and in base64, with its translation, and then questions.
// Each is answered before the next.
onmessage = async ({ data: [data, translation] }) => {
  self.translation = translation;
  const text = atob(data), packed = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) packed[i] = text.charCodeAt(i);
  const program = await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
  const go = new Go();
  const { instance } = await WebAssembly.instantiate(program, go.importObject);
  self.ready = () => {
    onmessage = ({ data }) => postMessage(answer(data));
    postMessage("ready");
  };
  go.run(instance);
};
