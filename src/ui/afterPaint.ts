/**
 * Calls back as soon as the browser has painted what stands there now; at once where nothing can be seen, so that there is
 * nothing to wait for. What it returns cancels that.
 */
export function afterPaint(run: () => void): () => void {
  if (document.hidden || document.body.clientHeight === 0) {
    run();
    return () => {};
  }
  let timer: ReturnType<typeof setTimeout> | undefined;
  const frame = requestAnimationFrame(() => {
    // The browser paints right after this, and before any timer.
    timer = setTimeout(run);
  });
  return () => {
    cancelAnimationFrame(frame);
    clearTimeout(timer);
  };
}
