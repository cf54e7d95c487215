import { stored } from './builder.ts';
import { named } from './names.ts';

const described = () => undefined;

/** Repairs of members and pods that are only described, because no one command fits every installation. */
export const repairCommands = {
  AddMember: stored('Changes', named('pods'), described),
  BackUpVolume: stored('Reads', named('pods'), described),
  BringBackPods: stored('Changes', named('namespace'), described),
  ChangeMembers: stored('MayLoseQuorum', named('namespace'), described),
  CheckLatency: stored('Reads', named('namespace'), described),
  CompareData: stored('Reads', named('namespace'), described),
  EditMemberSets: stored('Changes', named('namespace'), described),
  EditPodTemplate: stored('Changes', named('statefulSet'), described),
  LowerPartition: stored('Changes', named('statefulSet'), described),
  RaiseMemoryLimit: stored('Changes', named('statefulSet'), described),
  RecoverData: stored('MayLoseData', named('namespace'), described),
  RecreateAsParallel: stored('Changes', named('statefulSet'), described),
  ReleaseLostPod: stored('Changes', named('pods'), described),
  UnsealPods: stored('Changes', named('namespace'), described),
} as const;
