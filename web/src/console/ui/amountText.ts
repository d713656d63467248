// Minor units from an amount as people type it: "12", "12.5", "¥1,200.00", "12,50", "1.200,00", "１２．５". Undefined
// if it is no amount, or has more decimals than the currency.
export function parseAmount(typed: string, exponent: number): number | undefined {
  const text = typed.normalize('NFKC').replace('。', '.').replace(/[\s\p{Sc}元]/gu, '')
  const ungrouped = /^[1-9]\d{0,2}(\.\d{3})+,\d*$/.test(text) ? text.replaceAll('.', '') : text
  const plain = /^[1-9]\d{0,2}(,\d{3})+(\.\d*)?$/.test(text) ? text.replaceAll(',', '') : ungrouped.replace(',', '.')
  const [, whole = '', decimals = ''] = /^(\d*)(?:\.(\d*))?$/.exec(plain) ?? []
  if (whole + decimals === '' || /[1-9]/.test(decimals.slice(exponent))) return undefined
  const amount = Number(whole + decimals.slice(0, exponent).padEnd(exponent, '0'))
  return Number.isSafeInteger(amount) ? amount : undefined
}

export const amountText = (amount: number, exponent: number) => (amount / 10 ** exponent).toFixed(exponent)
