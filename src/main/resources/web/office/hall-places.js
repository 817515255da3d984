/** What a page without a map needs to name seats. */
import { Sale } from '../shared/sale.js';

/** @type {(event: string) => Promise<{ duration?: string, defaultDuration?: string, places: Map<string | undefined, object> }>} */
export async function loadHall(event) {
  const sale = new Sale(event);
  const { plan } = await sale.ready.finally(() => sale.close());
  return {
    duration: sale.event.duration,
    defaultDuration: sale.event.defaultDuration,
    places: new Map(plan.seats.map((/** @type {{ seatId: string }} */ seat) => [seat.seatId, seat])),
  };
}
