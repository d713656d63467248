// A timeline has an agency's funds as `balance`. A reseller's customers have no balance of their own.
export const methodName = (method: string, reseller: string | undefined, t: (key: string) => string): string =>
  method === 'balance' && reseller ? reseller : t(`statement.methods.${method}`)
