/** The types of sale.js, once `ready` has resolved. Seats are indexes into the plan. */
import type { SeatMapChangeJson } from '@api/booking/v1/booking_service_pb.js';
import type { EventJson, SeatingPlanJson } from '@api/catalog/v1/catalog_service_pb.js';
import type { Plan } from './plan.js';
import type { Money } from './words.js';

type Seat = NonNullable<SeatingPlanJson['seats']>[number];

export class Sale {
  constructor(
    name: string,
    options?: { isPublic?: boolean; isLive?: boolean; hasPublicEvent?: boolean; prices?: EventJson['prices'] },
  );
  name: string;
  ready: Promise<Sale>;
  event: EventJson;
  plan: Plan;
  prices: { amount: Money; categories: string[]; isForAll: boolean }[];
  states: Uint8Array;
  subscribe(listener: (changed: number[] | null, change?: SeatMapChangeJson) => void): () => void;
  open(seats: number[]): void;
  onNewPlan: () => void;
  readEvent(): Promise<void>;
  poll(): Promise<unknown>;
  readonly isLive: boolean;
  watch(): void;
  close(): void;
  isFree(seat: number): boolean;
  freeCount(seats?: Iterable<number>): number;
  isSoldOut(): boolean;
  price(seat: number): Money | undefined;
  seatName(seat: number): string;
  seatsOf(names: string[]): Seat[];
  indexesOf(names: string[]): number[];
}
