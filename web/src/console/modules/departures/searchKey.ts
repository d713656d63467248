// A name, reference or seat without its case, accents, spaces and hyphens, for searching as one types.
export const searchKey = (text: string): string => text.normalize('NFKD').replace(/[\p{M}\s-]/gu, '').toLowerCase()
