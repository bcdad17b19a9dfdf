"use strict";
// Runs in a worker, behind the simulator as JavaScript, or behind TeaVM's runtime: answers calls of the simulator's exported methods.
let engine = null;

async function answer({ id, method, parameters, module }) {
  if (module !== undefined) {
    engine = module === null ? exports : (await TeaVM.wasmGC.load(module, { noAutoImports: true })).exports;
    return { id };
  }
  const began = performance.now();
  const result = engine[method](...parameters);
  return { id, result, trace: method === "run" ? readTrace() : null, took: performance.now() - began };
}

// Returns the trace of the latest run.
function readTrace() {
  const decoder = new TextDecoder(), pieces = [];
  for (let piece = engine.nextOfTrace(); piece; piece = engine.nextOfTrace()) pieces.push(decoder.decode(piece, { stream: true }));
  return pieces.join("");
}

onmessage = async ({ data }) => {
  try {
    postMessage(await answer(data));
  } catch (thrown) {
    postMessage({ id: data.id, failure: String(thrown?.message ?? thrown) });
  }
};
