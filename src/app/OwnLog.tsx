import { useEffect, useState } from 'react';
import LogCard from '../features/log-import/LogCard.tsx';
import { logIn, openFile } from '../features/share/file.ts';
import { asSentence } from '../simulation/scenarios/validation.ts';
import type { GivenLog } from '../state/givenLog.ts';

/** A file that was given to the start page: a log comes with its card, a scenario opens as everywhere else. */
export default function OwnLog({ file, onClose }: { readonly file: File; readonly onClose: () => void }) {
  const [given, setGiven] = useState<GivenLog>();
  const [trouble, setTrouble] = useState<string>();
  useEffect(() => {
    let isGone = false;
    const read = async () => {
      const log = await logIn(file);
      if (log) return isGone || setGiven(log);
      const sentence = await openFile(file);
      if (!isGone) setTrouble(sentence && asSentence(sentence));
    };
    read();
    return () => {
      isGone = true;
    };
  }, [file]);
  if (given) return <LogCard given={given} onClose={onClose} />;
  return trouble && <p role="alert">{trouble}</p>;
}
