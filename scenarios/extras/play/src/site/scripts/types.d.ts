// The data of figures. The module's README explains how articles write it.
type Facts = Record<string, string | number>;
type Condition = string | number | (string | number)[];
type Conditions = Record<string, Condition>;

interface Claim { when?: Conditions; then: Conditions; at?: number }
interface Choice { value: string | number; label: string; with?: Facts }
interface KnobSpec { name: string; label: string; value?: string | number; min?: number; max?: number; step?: number; unit?: string; choices?: Choice[]; slider?: boolean }
interface QuestionSpec { text: string; answers: (string | number)[]; right: number; claim: string }
/** Virtual seconds; "takes" is in real ones. */
interface TimeSpec { from?: number; until: number; at?: number; takes?: number }
interface BoardRow { bundled: string; scenario: string; title: string; story: string }
type ViewOptions = { view: string } & Record<string, any>;

interface FigureSpec {
  article: string;
  name: string;
  scenario?: string;
  /** A run that the build has made. */
  first?: { scenario: string; result: string; trace: string };
  seeds?: number;
  search?: boolean;
  bundled?: string;
  board?: BoardRow[];
  set?: string;
  placement?: Facts;
  /** The isolation level at which PostgreSQL must give the same results. */
  postgres?: string;
  knobs: KnobSpec[];
  views: (string | ViewOptions)[];
  names?: Record<string, string>;
  time?: TimeSpec;
  question?: QuestionSpec;
  says?: { if?: Conditions; text: string; bad?: boolean }[];
  caption?: string;
  claims?: Record<string, Claim>;
}

/** A place on a ring: "turn" is from 0 to 1. */
interface RingPoint { hash: bigint; turn: number; owners: string[] }
interface KeyPlacement { servers: string[]; keys: (RingPoint & { before: string })[]; points: RingPoint[]; dead: string[]; hot: number }

/** Results are documents in the format of result.json. */
interface Model { run?: Run; result?: any; results?: any[]; seeds?: number; board?: (BoardRow & { run: Run })[]; placement?: KeyPlacement }

/** One computation of a figure's model. */
interface Job {
  searches: boolean;
  call(method: string, ...parameters: unknown[]): Promise<{ result: string; trace: string }>;
  progress(partial: Model): void;
  isOutdated(): boolean;
}

/** The width is in pixels, times are in virtual nanoseconds. */
interface Scene { width: number; from: number; until: number; time: number; name(node: string): string }

/** A sentence about what happens at a virtual time. */
interface Beat { at: number; text: string; bad?: boolean }

/** The centre of a node, and the distance from it at which messages start and end. */
interface Place { x: number; y: number; size: number }

interface View {
  /** Returns what sentences and claims can refer to. The options include the figure's stretch of time. */
  facts?(model: Model, options: ViewOptions): Facts;
  /** Returns the sentences that narrate the run while it plays. */
  story?(model: Model, name: Scene["name"], options: ViewOptions): Beat[];
  draw(model: Model, scene: Scene, options: ViewOptions): Element;
}

interface HTMLElementTagNameMap { "orrery-figure": Figure }
