/** The types of rpc.js. Services, methods and messages come from the protos; bin/check-scripts generates `@api`. */
import type { Services } from '@api/services.js';
import type { DescMessage, MessageJsonType } from '@bufbuild/protobuf';
import type { Limits } from './repetition.js';

type Service = keyof Services;

/** A service's methods of one kind, by their names in the proto. */
type Methods<S extends Service, Kind> = {
  [M in keyof Services[S]['method'] & string as Services[S]['method'][M] extends { methodKind: Kind }
    ? Capitalize<M>
    : never]: Services[S]['method'][M];
};
type Calls<S extends Service> = Methods<S, 'unary'>;
type Streams<S extends Service> = Methods<S, 'server_streaming'>;
type Input<Method> = Method extends { input: infer Message extends DescMessage } ? MessageJsonType<Message> : never;
type Output<Method> = Method extends { output: infer Message extends DescMessage } ? MessageJsonType<Message> : never;

export class CallError extends Error {
  constructor(error?: { code?: string; message?: string; details?: { type: string; value?: string }[] });
  code: string;
  reason: string;
  metadata: Record<string, string>;
  fields: { field?: string; description?: string; code?: string }[];
  retryMs: number;
  /** The node has fallen silent, and the page has found another one that answers. */
  isSilence?: boolean;
  /** The reason is one of the call's `answers`. */
  isAnswer?: boolean;
  /** The network has failed. */
  isCut?: boolean;
  /** The house has no room for the request, and has named the pause in `retryMs`. */
  mustWait?: boolean;
  /** A proxy has named the pause, so the answer to another call does not end it. */
  keepsPause?: boolean;
}

export function fromNetwork<Result>(promise: Promise<Result>): Promise<Result>;

export function isScriptError(error: unknown): boolean;

export function setNodes(addresses: string[]): void;

export function returnToFirstNode(): void;

export function onConnection(
  listener: (connection: { lost: boolean; node: string; isBroken?: boolean }) => void,
): () => void;

export function serverNow(): number;

export function call<S extends Service, M extends keyof Calls<S>>(
  service: S,
  method: M,
  message?: Input<Calls<S>[M]>,
  options?: Limits & { link?: string; key?: string; keepsLogin?: boolean },
): Promise<Output<Calls<S>[M]>>;

export function callCached<S extends Service, M extends keyof Calls<S>>(
  service: S,
  method: M,
  message: Input<Calls<S>[M]>,
  options?: Limits,
): Promise<Output<Calls<S>[M]>>;

export function readCached<Json>(path: string, cache: RequestCache, options?: Limits): Promise<Json>;

export function callNode<S extends Service, M extends keyof Calls<S>>(
  node: string,
  service: S,
  method: M,
  message?: Input<Calls<S>[M]>,
): Promise<Output<Calls<S>[M]>>;

export function stream<S extends Service, M extends keyof Streams<S>>(
  service: S,
  method: M,
  request: () => Input<Streams<S>[M]>,
  handlers: { onMessage: (message: Output<Streams<S>[M]>) => void; onError?: (error: CallError) => unknown },
): () => void;
