import { memo } from 'react';
import { getWorldModule } from '../../../state/worldModules.ts';
import { Lazy } from '../../../ui/index.ts';
import { useSession } from '../useSession.ts';
import { StageOf, type StageProps } from './StageOf.tsx';

/** *Who is doing what?* The system, large, each node a button with its menu. It fills its parent. */
export const Stage = memo(function Stage(props: StageProps) {
  const id = useSession((state) => state.world.id);
  const module = getWorldModule(id);
  return (
    <Lazy key={id} name={module.name} module={module}>
      {({ drawing }) => <StageOf world={drawing} {...props} />}
    </Lazy>
  );
});
