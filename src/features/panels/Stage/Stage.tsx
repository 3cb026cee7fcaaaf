import { memo } from 'react';
import { getWorldModule } from '../../../state/worldModules.ts';
import { Lazy } from '../../../ui/index.ts';
import { useSession } from '../useSession.ts';
import { type StageProps, WorldStage } from './WorldStage.tsx';

/** The Picture view ("Who is doing what?"). Each node is a button with a menu. Fills its parent. */
export const Stage = memo(function Stage(props: StageProps) {
  const id = useSession((state) => state.world.id);
  const module = getWorldModule(id);
  return (
    <Lazy key={id} name={module.name} module={module}>
      {({ drawing }) => <WorldStage world={drawing} {...props} />}
    </Lazy>
  );
});
