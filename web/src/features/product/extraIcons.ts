// The icon of each category of extra.
import { Accessibility, Bike, Luggage, PawPrint, Tag } from '@lucide/vue'

export const extraIcons = { bicycle: Bike, luggage: Luggage, pet: PawPrint, wheelchair: Accessibility, other: Tag, seat_choice: Tag }
