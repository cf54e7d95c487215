/** The Vault that scenarios run on. Only `make e2e-vault` asks for one, because Vault is not open source. */
export const vaultVersion = process.env['VAULT'] || undefined;
