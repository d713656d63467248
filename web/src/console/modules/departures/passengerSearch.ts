// Searches a passenger list as one types. It finds whomever the order search finds (src/identity/accounts/search_keys.cc), and parts of words too.

// The letters that have no decomposition.
const plainLetters: Record<string, string> = { æ: 'ae', ð: 'd', đ: 'd', ħ: 'h', ı: 'i', ĸ: 'k', ł: 'l', ŋ: 'n', ø: 'o', œ: 'oe', ß: 'ss', þ: 'th', ŧ: 't', ς: 'σ' }

function wordsOf(text: string): string[] {
  const letters = text.normalize('NFKD').toLowerCase().replace(/[\u0300-\u036f'’ʼ]|\p{Cf}/gu, '')
  return letters.replace(/\P{ASCII}/gu, (letter) => plainLetters[letter] ?? letter).split(/[\p{P}\p{Z}\p{Cc}]+/u).filter(Boolean)
}

// Mueller is Müller. Not at the end of a word, where it tells Xue from Xu.
const withoutUmlaut = (word: string): string => word.replace(/([aou])e(?=.)/g, '$1')
const asReference = (word: string): string => word.replace(/o/g, '0').replace(/[il]/g, '1')
const asTyped = (word: string): string => word

// Whether the words, in some order and without spaces, are the text.
const spell = (words: string[], text: string): boolean =>
  words.length === 0 ? text === '' : words.some((word, index) => words.indexOf(word) === index && text.startsWith(word) && spell(words.filter((_, other) => other !== index), text.slice(word.length)))
const reorderedWordsMax = 7

export function matchesSearch(typed: string, { name, references, seat }: { name: string; references: string[]; seat: string }): boolean {
  const [wanted, names] = [wordsOf(typed), wordsOf(name)]
  const has = (words: string[], word: string, form: (word: string) => string): boolean => words.map(form).join('').includes(form(word))
  const isFound = (word: string): boolean =>
    has(names, word, asTyped) || has(names, word, withoutUmlaut) || has(wordsOf(seat), word, asTyped) || references.some((each) => has(wordsOf(each), word, word.length < 4 ? asTyped : asReference))
  return wanted.every(isFound) || (names.length <= reorderedWordsMax && spell(names, wanted.join('')))
}
