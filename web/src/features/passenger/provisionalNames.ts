// The names under which a group is booked until its buyer knows who travels: "Anna Berg +6".
export const provisionalName = (buyer: string, index: number): string => `${[...buyer.trim()].slice(0, 58).join('')} +${index}`
export const isProvisional = (name: string): boolean => / \+\d+$/.test(name)

// One name in each line of a pasted text, without the numbers or bullets of a list.
export const namesIn = (text: string): string[] => text.split('\n').map((line) => line.replace(/^\s*(\d+\s*[.)、\t]|[•*-]\s)/, '').replace(/\s+/g, ' ').trim()).filter(Boolean)
