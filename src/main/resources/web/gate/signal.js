/** The sound and the vibration of a verdict. */

/** @typedef {'good' | 'check' | 'bad'} Tone */

/** @type {Record<Tone, { wave: OscillatorType, hertz: number[], seconds: number }>} */
const SOUNDS = {
  good: { wave: 'sine', hertz: [1320], seconds: 0.12 },
  check: { wave: 'sine', hertz: [990, 1320, 990], seconds: 0.1 },
  bad: { wave: 'square', hertz: [220, 165], seconds: 0.25 },
};

/** @type {AudioContext | undefined} */
let audio;

/** A browser allows sound only after a touch or a key. */
export function allowSound() {
  // An iPhone cannot vibrate for a page, and its silent switch mutes all sound but playback.
  const session = Reflect.get(navigator, 'audioSession');
  if (session) session.type = 'playback';
  audio ??= new AudioContext();
  audio.resume();
}

/** @param {Tone} tone */
export function signal(tone) {
  if (!audio) return;
  const { wave, hertz, seconds } = SOUNDS[tone];
  const oscillator = new OscillatorNode(audio, { type: wave });
  const start = audio.currentTime;
  for (const [i, each] of hertz.entries()) oscillator.frequency.setValueAtTime(each, start + i * seconds);
  oscillator.connect(new GainNode(audio, { gain: 0.3 })).connect(audio.destination);
  oscillator.start();
  oscillator.stop(start + hertz.length * seconds);
  navigator.vibrate?.(hertz.length * seconds * 1000);
}
