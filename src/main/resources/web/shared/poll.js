import { useEffect } from './preact.js';

/**
 * Calls `read` again and again while `isOn`. It pauses between the end of one read and the next, so a slow house gets
 * fewer reads. A hidden page reads when it is shown again.
 *
 * @param {boolean | undefined} isOn
 * @param {() => Promise<unknown>} read never fails
 * @param {(reads: number) => number} pauseMs gets the number of reads so far
 */
export function usePoll(isOn, read, pauseMs) {
  useEffect(() => {
    if (!isOn) return undefined;
    let [timer, reads, isReading, isOver] = [0, 0, false, false];
    const poll = async () => {
      if (isReading || document.hidden) return;
      clearTimeout(timer);
      isReading = true;
      await read();
      isReading = false;
      if (!isOver) timer = setTimeout(poll, pauseMs(++reads));
    };
    timer = setTimeout(poll, pauseMs(reads));
    document.addEventListener('visibilitychange', poll);
    return () => {
      isOver = true;
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', poll);
    };
  }, [isOn]);
}
