/** The types of store.js. */
export class Store<Value> {
  constructor(value: Value);
  value: Value;
  set(value: Value): void;
  subscribe(listener: (value: Value) => void): () => void;
}

export function useStore<Value>(store: Store<Value>): Value;

export function useLoaded<Value>(
  load: () => Promise<Value>,
  inputs: unknown[],
): { value?: Value; error?: Error & { code?: string }; reload: () => void };
