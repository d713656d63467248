#include "cli/agent/playbook.h"

namespace chepiao::agent {

std::string_view own_playbook() {
  return R"toml(# What a terminal types at the host: docs/agencies/terminals.md. Where both hold, `done` counts.

features = ["booking_options", "change_ticket", "refund_pnr"]
begin = ["IG", "SI:{own_office}"]
again = ["failed", "finish_first", "idle", "in_progress", "modified", "overloaded", "sign_in_first", "stopping",
         "storage_full", "storage_failed", "too_many_sessions"]

[codes]
ticketed_already = "already_ticketed"

[query_av]
steps = [{ type = "AV:{from}{to}/{day}", only = "lines/train" }]

[book_pnr]
steps = [
  { type = "SS:{train}/{class}/{day}/{from}{to}/{seats}" },
  { type = "NM1{name}", each = "passengers", unless = ["type=INF"] },
  { type = "XN:IN/{name}INF", each = "passengers", when = ["type=INF"] },
  { type = "SSR FOID CR HK/{idType|NI}{idNo}/P{n}", each = "passengers" },
  { type = "SSR PTC CR HK/{type}/P{n}", each = "passengers", when = ["type"], unless = ["type=INF"] },
  { type = "SSR XTRA CR HK/{item}/P{n}", each = "passengers/extras" },
  { type = "FB:{product}", when = ["product"] },
  { type = "PROMO:{promoCode}", when = ["promoCode"] },
  { type = "CT:{contact|AGENCY}" },
  { type = "RMK CP/{tag}" },
]
change = "@"
look = [
  { type = "RTR:CP/{tag}", not_done = [{ code = "no_pnr" }], learn = { pnr = "/found/0/pnr" } },
  { type = "RT{pnr}", not_done = [{ field = "/status", is = ["CANCELLED", "EXPIRED"] }] },
  { type = "RT{pnr}", done = [{ code = "ok" }] },
]
tell = { fare = "/total" }

[extract_pnr]
steps = [{ type = "RT{pnr}" }]

# Refunds their tickets, or releases their seats before ticketing.
[cancel_passenger]
steps = [
  { type = "RT{pnr}", stop = [{ field = "/names", passengers = "misses_some", why = "no_passenger" }] },
  { type = "XEP{places}" },
]
change = "@"
look = [
  { type = "RT{pnr}", not_done = [{ field = "/names", passengers = "has_all" }], done = [
    { field = "/names", passengers = "has_none" },
    { field = "/status", is = ["REFUNDED", "CANCELLED"] },
  ] },
]

[cancel_pnr]
change = "XEPNR@{pnr}"
look = [
  { type = "RT{pnr}", not_done = [{ code = "ok" }, { code = "no_pnr" }], done = [
    { field = "/status", is = ["CANCELLED", "EXPIRED"] },
  ] },
]

# A cancel_pnr with `refund`: cancel_passenger for everybody.
[refund_pnr]
steps = [
  { type = "RT{pnr}", stop = [{ field = "/status", is = ["CANCELLED", "EXPIRED", "REFUNDED"], why = "hold_expired" }] },
  { type = "XEP{everybody}" },
]
change = "@"
look = [
  { type = "RT{pnr}", not_done = [{ code = "ok" }, { code = "no_pnr" }], done = [
    { field = "/status", is = ["CANCELLED", "EXPIRED", "REFUNDED"] },
  ] },
]

# What was ticketed before is not ours, and not to be paid again.
[issue_ticket]
bills = true
steps = [
  { type = "RT{pnr}", stop = [
    { field = "/status", is = ["TICKETED"], why = "already_ticketed" },
    { field = "/status", is = ["CANCELLED", "EXPIRED", "REFUNDED", "CHANGED"], why = "hold_expired" },
    { field = "/status", is = ["INIT", "PAID"], why = "still_waiting" },
    { field = "/total", above = "maxFare", why = "price_changed" },
  ] },
]
change = "ETDZ:1"
look = [
  { type = "DETR:CN/{pnr}", not_done = [{ code = "no_ticket" }, { code = "no_pnr" }] },
  { type = "RT{pnr}", done = [{ code = "ok" }] },
]

# Nobody holds the new ride beforehand, so that finding it afterwards proves the change. For the
# same reason the host must not choose another station of the city.
[change_ticket]
surcharge = "/to_pay"
steps = [
  { type = "RT{pnr}", stop = [
    { field = "/names", passengers = "misses_some", why = "no_passenger" },
    { field = "/journeys", ride = "held", why = "ride_held" },
  ] },
  { type = "SS:{train}/{class}/{day}/{from}{to}/1", stop = [{ field = "/journeys", ride = "missing", why = "city_pair" }] },
  { type = "FB:{product}", when = ["product"] },
  { type = "OI:{choice}", when = ["passengers", "segment"] },
  { type = "TRI", stop = [{ field = "/to_pay", above = "maxFare", why = "price_changed" }] },
]
change = "TRI:D"
look = [
  { type = "RT{pnr}", not_done = [{ code = "ok" }, { code = "no_pnr" }], done = [{ field = "/journeys", ride = "held" }] },
]

[extract_ticket_no]
steps = [{ type = "DETR:CN/{pnr}" }]

[authorize_pnr]
steps = [{ type = "RT{pnr}" }, { type = "RMK TJ AUTH {office}" }]
change = "@"
look = [
  { type = "RT{pnr}", not_done = [{ code = "ok" }, { code = "no_pnr" }], done = [{ shows = "RMK TJ AUTH {office}" }] },
]
)toml";
}

}  // namespace chepiao::agent
