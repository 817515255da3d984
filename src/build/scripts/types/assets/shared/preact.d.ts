// The demo's server has the shared modules under `assets/`.
export * from '../../shared/preact.js';
