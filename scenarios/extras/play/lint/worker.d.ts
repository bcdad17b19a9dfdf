// What precedes worker.js in its worker: TeaVM's runtime, or the simulator as JavaScript.
declare const TeaVM: { wasmGC: { load(module: Int8Array, options: object): Promise<{ exports: object }> } };
declare const exports: object;
