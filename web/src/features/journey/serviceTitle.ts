// What passengers call a service: its number, or its line if the number was made of a feed's trip id.
export const serviceTitle = ({ service, title }: { service: string; title?: string }): string => title ?? service
