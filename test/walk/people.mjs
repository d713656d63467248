// Who buys from the company. A name says all about a person, so that a script needs nothing else.
//
// "guest12" checks out as a guest in step 12, "newcomer12" registers there, and "visitor12" buys at a counter.

export const carefulCustomers = ['ann', 'bob', 'cyd']
export const carelessCustomer = 'dan'
/** They have an account and a balance from the start. */
export const customers = [...carefulCustomers, carelessCustomer]
/** The account for which the agency's host session buys. */
export const office = 'office'
export const password = 'drill-password-1'

const numberOf = (name) => Number(/\d+$/.exec(name))

export const isGuest = (name) => Boolean(name?.startsWith('guest'))
export const isNewcomer = (name) => Boolean(name?.startsWith('newcomer'))
export const isCareless = (name) => name === carelessCustomer || isNewcomer(name) || (isGuest(name) && numberOf(name) % 4 === 0)

export const emailOf = (name) => `${name}@example.org`
export const mobileOf = (name) => (customers.includes(name) ? `+4915120000${100 + customers.indexOf(name)}` : `+491511${String(numberOf(name)).padStart(7, '0')}`)

/** The `email` or `phone` that a person gives. Every third one without an account has only a mobile number. */
export function addressOf(name) {
  const hasOnlyPhone = /^(guest|visitor)/.test(name) && numberOf(name) % 3 === 0
  return hasOnlyPhone ? { phone: mobileOf(name) } : { email: emailOf(name) }
}

/** A careless person leaves it to the company's default. */
export const languageOf = (name) => (isCareless(name) ? undefined : 'en')
