import process from 'node:process';

/** Exits quietly when the reader of stdout closes the pipe, as `| head` does. */
export function exitOnBrokenPipe() {
  process.stdout.on('error', (error) => {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EPIPE') process.exit(0);
    throw error;
  });
}
