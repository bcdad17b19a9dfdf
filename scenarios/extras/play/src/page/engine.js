"use strict";
// The simulator in a worker of its own: as WebAssembly or, in browsers without WebAssembly GC, as JavaScript from a file beside the page.
class Engine {
  // Calls wait until the simulator is loaded.
  constructor() {
    this.calls = new Map();
    this.count = 0;
    this.isOld = new URLSearchParams(location.search).has("javascript"); // For tests, in any browser.
    this.ready = new Promise(resolve => { this.whenLoaded = resolve; });
  }

  // The runtime and the worker's script are texts; the module is gzipped and in Base64.
  load(scripts, module, fileForOldBrowsers) {
    this.scripts = scripts;
    this.whenLoaded(this.isOld ? this.loadScript(fileForOldBrowsers) : this.loadModule(module).catch(failure => {
      console.info("WebAssembly: " + failure.message);
      return this.loadScript(fileForOldBrowsers);
    }));
  }

  async loadModule(module) {
    this.parts = [this.scripts];
    this.module = new Int8Array(await new Response(unpack(module)).arrayBuffer());
    return this.start();
  }

  // Loads the file, which calls useScript.
  async loadScript(file) {
    const packed = await new Promise((resolve, reject) => {
      this.useScript = resolve;
      const script = make("script", "", { src: file });
      script.onerror = () => reject(new Error("This browser lacks WebAssembly GC, which Chrome has from 119, Firefox from 120, and Safari from 18.2 on. "
        + `For older ones, put ${file.replace(/\?.*/, "")} beside the page, as orrery play does.`));
      document.head.append(script);
    });
    this.isOld = true;
    this.parts = ["const exports = {}; (() => {", await new Response(unpack(packed)).text(), "})();", this.scripts];
    this.module = null;
    return this.start();
  }

  // Starts the worker. The promise is fulfilled once it has loaded the simulator.
  start() {
    this.worker?.terminate();
    this.worker = new Worker(this.address ??= URL.createObjectURL(new Blob(this.parts, { type: "text/javascript" })));
    this.worker.onmessage = ({ data }) => {
      const { resolve, reject, isLoading } = this.calls.get(data.id);
      this.calls.delete(data.id);
      if (data.failure === undefined) {
        resolve(data);
        return;
      }
      reject(new Error(data.failure));
      if (isLoading) {
        this.address = null;
      } else { // A class whose initialisation failed stays broken, so everything is loaded again.
        this.ready = this.start();
      }
    };
    return this.post({ module: this.module });
  }

  post(message) {
    const id = ++this.count;
    return new Promise((resolve, reject) => {
      this.calls.set(id, { resolve, reject, isLoading: "module" in message });
      this.worker.postMessage({ ...message, id });
    });
  }

  // Ends all calls. A worker cannot be interrupted, so another one replaces it.
  cancel() {
    const calls = [...this.calls.values()];
    if (calls.every(call => call.isLoading)) return;
    this.calls.clear();
    calls.forEach(call => call.reject(new DOMException("The run was cancelled.", "AbortError")));
    this.ready = this.start();
  }

  // Calls an exported method.
  async call(method, ...parameters) {
    await this.ready;
    return this.post({ method, parameters });
  }
}

function unpack(base64) {
  const text = atob(base64), packed = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) packed[index] = text.charCodeAt(index); // Many times faster than Uint8Array.from.
  return new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
}
