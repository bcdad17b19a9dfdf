// The elements of viewer.html and play.html that have more than every HTMLElement, by their ids.
type ElementWithId<Id> =
  Id extends "speed" | "goto" | "other" | "scrub" | "search" | "routine" | "clients" | "bytime" | "key" | "value" ? HTMLInputElement
  : Id extends "node" | "past" | "function" | "length" | "bug" ? HTMLSelectElement
  : Id extends "strip" | "diagram" | "circle" ? HTMLCanvasElement
  : Id extends "link" | "undo" | "send" | `act-${string}` ? HTMLButtonElement
  : Id extends "help" ? HTMLDialogElement
  : Id extends "request" ? HTMLFormElement
  : Id extends "editor" ? HTMLTextAreaElement
  : HTMLElement;
