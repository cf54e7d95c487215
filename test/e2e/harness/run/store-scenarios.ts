import { hasReleasedCommit } from '../../installation/released-operator.ts';
import * as catalog from '../../scenarios/catalog.ts';
import { storeNames, stores, type StoreName } from '../../stores.ts';
import { runsEveryStore } from './selection.ts';
import type { Scenario } from '../scenario.ts';
import type { ScenarioName, ScenarioSets } from './store-row.ts';
import { isOlder, isSelected, labelOf, selectedVersion } from './store-versions.ts';

const byName: Readonly<Record<ScenarioName, Scenario>> = catalog;

/** The scenarios that the table of stores lists for this run. */
export function storeScenarios(): readonly Scenario[] {
  return storeNames.filter(isSelected).flatMap(scenariosOf);
}

function scenariosOf(store: StoreName): readonly Scenario[] {
  const { scenarios, defaultVersion, defaultVersionScenarios = {}, older } = stores[store];
  const version = selectedVersion(store);
  return [
    isOlder(store) && older ? older.scenarios : scenarios,
    version === defaultVersion ? defaultVersionScenarios : {},
  ]
    .flatMap(selectedNames)
    .map((name) => byName[name])
    .filter((scenario) => [scenario.version ?? version].flat().includes(version))
    .filter(({ needsReleasedCommit = false }) => hasReleasedCommit || !needsReleasedCommit)
    .map((scenario) => ({
      ...scenario,
      title: `${labelOf(store, version)}, ${scenario.title}`,
      store,
      skipsSnapshots: true,
    }));
}

function selectedNames({ basic = [], full = [] }: ScenarioSets): readonly ScenarioName[] {
  return [...basic, ...(runsEveryStore ? full : [])].flat();
}
