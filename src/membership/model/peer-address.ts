import type { Member, ReadResult } from './evidence.ts';
import { memberIdOf, placesOf } from './identity.ts';
import type { Settings } from './settings.ts';

/**
 * What `pod` answered, with members that are named after something else, such as their node or StatefulSet, renamed to what the
 * template gives for the pod in their peer address.
 *
 * Another namespace or Kubernetes cluster may have pods of the same names, so an address counts only in the domain that `pod`
 * uses for itself. A name that is derived from the pod's name is left to the template.
 */
export function matchByAddress(result: ReadResult, pod: string, settings: Settings): ReadResult {
  if (result.kind !== 'view') return result;
  const { view } = result;
  const isUnmatched = ({ name }: Member): boolean => placesOf(name, settings).length === 0;
  if (!view.configuration.some(isUnmatched)) return result;
  const isOwn = ({ id }: Member): boolean => id === view.memberId;
  const own = view.configuration.find(isOwn);
  const home = own && locate(own, settings);
  if (!own || home?.pod !== pod) return result;
  const renamed = (member: Member): Member => {
    const found = isUnmatched(member) ? locate(member, settings) : undefined;
    const isHere = found?.domains.some((domain) => home.domains.includes(domain));
    return found && isHere === true && !member.name.includes(found.pod) ? { ...member, name: found.name } : member;
  };
  return { ...result, view: { ...view, name: renamed(own).name, configuration: view.configuration.map(renamed) } };
}

/** The pod of the spec that an address names. Its domain comes twice, since each StatefulSet may have its own Service. */
function locate({ address }: Member, { targets, namespace }: Settings) {
  const [, pod = '', set = '', ordinal, service = '', rest] = podAddress.exec(address) ?? [];
  const target = targets.find((each) => each.set === set);
  if (!target) return undefined;
  const name = memberIdOf(target.template, { set, ordinal: Number(ordinal) }, namespace);
  return { pod, name, domains: [service + rest, service.replace(set, '{statefulSet}') + rest] };
}

const podAddress = /^(([^.:]+)-(0|[1-9]\d{0,8}))(\.[^.:]+)?((?:\.[^.:]+)*)\.?(?::\d+)?$/;
