/**
 * What a node did between two readings of its metrics, which are in the Prometheus text format:
 * `{ bookings, refusals, latencyMillis, diskMillis, logBytes }`.
 */
const BOOKING = /method="[^"]*CreateBooking"/;
/** Buyers on the pages lose a seat when they try to hold it. */
const HOLD_OR_BOOKING = /method="[^"]*Create(Hold|Booking)"/;

export function readRates(before, now) {
  const seconds = Math.max(0.001, (now.atMs - before.atMs) / 1_000);
  const older = parse(before.metrics);
  const newer = parse(now.metrics);
  const grown = (name, ...labels) => sum(newer, name, labels) - sum(older, name, labels);
  const forces = grown('usher_disk_force_seconds_count');
  return {
    bookings: grown('usher_grpc_requests_seconds_count', BOOKING, /status="OK"/) / seconds,
    refusals: grown('usher_grpc_requests_seconds_count', HOLD_OR_BOOKING, /status="FAILED_PRECONDITION"/) / seconds,
    latencyMillis: quantileMillis(newer, older, 0.95),
    diskMillis: forces > 0 ? (1_000 * grown('usher_disk_force_seconds_sum')) / forces : 0,
    logBytes: sum(newer, 'usher_log_bytes', []),
  };
}

/** Lists of `[labels, value]` by name. */
function parse(text) {
  const metrics = new Map();
  for (const line of text.split('\n')) {
    const [, name, labels, value] = /^([a-z_]+)(?:\{(.*)\})? (\S+)/.exec(line) ?? [];
    if (!name) continue;
    if (!metrics.has(name)) metrics.set(name, []);
    metrics.get(name).push([labels ?? '', Number(value)]);
  }
  return metrics;
}

function sum(metrics, name, labels) {
  return (metrics.get(name) ?? [])
    .filter(([found]) => labels.every((label) => label.test(found)))
    .reduce((total, [, value]) => total + value, 0);
}

/** The upper end of the bucket below which this part of the bookings was answered; 0 without any. */
function quantileMillis(newer, older, part) {
  const counts = new Map();
  for (const [metrics, sign] of [[newer, 1], [older, -1]]) {
    for (const [labels, value] of metrics.get('usher_grpc_requests_seconds_bucket') ?? []) {
      const limit = /le="([^"]+)"/.exec(labels)?.[1];
      if (limit && BOOKING.test(labels)) counts.set(limit, (counts.get(limit) ?? 0) + sign * value);
    }
  }
  const all = counts.get('+Inf') ?? 0;
  const buckets = [...counts].map(([limit, count]) => [Number(limit), count]).filter(([limit]) => Number.isFinite(limit));
  const found = buckets.sort(([a], [b]) => a - b).find(([, count]) => count >= part * all);
  return all === 0 ? 0 : Math.round(1_000 * (found?.[0] ?? 10));
}
