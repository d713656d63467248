// Synthetic passenger names. The surnames follow Zipf's law, so the most common has about 9 % and most are rare.

const surnameCount = 30_000
const commonest = ['王', '李', 'Müller', '张', 'Smith', '刘', 'García', '陈', "O'Brien", '欧阳']
const chineseGiven = [...'伟芳敏静丽强磊军洋勇艳杰娟涛明超霞平刚华']
const latinGiven = 'Anna Ben Clara David Emma Felix Greta Hans Inés Jörg Karin Luca María Noah Olga Paul Rosa Seán Tom Zoë'.split(' ')
const syllables = 'ba der fin gor hal kin lo mar nes vik'.split(' ')

/** @type {(rank: number) => string} The most common has rank 1. */
export const surname = (rank) => commonest[rank - 1] ?? `${[...String(rank)].map((digit) => syllables[Number(digit)]).join('')}son`

/** @type {(rank: number, n: number) => string} */
export function fullName(rank, n) {
  const pick = (names, index) => names[Math.floor(index) % names.length]
  if (!/\p{Script=Han}/u.test(surname(rank))) return `${pick(latinGiven, n + rank)} ${surname(rank)}`
  return surname(rank) + pick(chineseGiven, n) + (n % 3 ? pick(chineseGiven, n / chineseGiven.length) : '')
}

/** @type {() => string[]} Each name as often as it occurs, in a fixed order that does not follow the rank. */
export function population() {
  const ranks = Array.from({ length: surnameCount }, (_, index) => index + 1)
  const names = ranks.flatMap((rank) => Array.from({ length: Math.round(surnameCount / rank) }, (_, n) => fullName(rank, n)))
  const prime = 1_000_003
  return names.map((_, index) => names[(index * prime) % names.length])
}
