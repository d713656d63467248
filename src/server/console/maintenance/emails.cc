#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <utility>

#include "contract/maintenance.h"
#include "notify/outbox/outbox.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"
#include "server/console/endpoints.h"
#include "server/console/maintenance/email_kind_name.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

using outbound::letter_state;

// SQLite's numbers end there.
constexpr auto kLastEmailId = std::uint64_t{std::numeric_limits<std::int64_t>::max()};

result<contract::LettersPage> list_emails(request_context const& c,
                                          contract::ListLettersQuery const& query) {
  auto out = contract::LettersPage{.sending = c.outbox != nullptr, .waiting = 0, .letters = {}};
  if (c.outbox == nullptr) return out;
  auto const is_waiting = query.status == "waiting";
  auto const ended = query.status == "sent" ? letter_state::sent : letter_state::failed;
  auto const limit = query.limit.as<std::size_t>();
  auto const found = c.outbox->list(is_waiting ? letter_state::waiting : ended,
                                    query.cursor.value_or(kLastEmailId).as<std::uint64_t>(), limit);
  for (auto const& each : found) {
    out.letters.push_back({.letter_id = std::to_string(each.id),
                           .kind = email_kind_name(each.kind),
                           .status = query.status,
                           .to = each.to,
                           .said = repaired_utf8(each.said),
                           .attempts = each.attempts,
                           .written_at = c.local(each.posted_at),
                           .next_attempt_at = contract::only_if(is_waiting, c.local(each.next_at)),
                           .ended_at = contract::only_if(!is_waiting, c.local(each.next_at)),
                           .can_retry = each.can_retry,
                           .booking_reference = contract::unless_empty(each.booking)});
  }
  out.waiting = c.outbox->figures().waiting;
  if (found.size() == limit) out.next_cursor = found.back().id;
  return out;
}

template <auto Change>
async_result<void> change_outgoing_email(request_context const& c) {
  auto const id = parse_integer<std::uint64_t>(c.path());
  if (c.outbox == nullptr || !id || *id > kLastEmailId)
    return refuse(refusal_code::unknown_message);
  return async_result<void>::from([&](auto done) { (c.outbox->*Change)(*id, std::move(done)); });
}

}  // namespace

void add_email_endpoints(endpoint_table& table) {
  table.add<op::listLetters>(list_emails);
  table.add<op::retryLetter>(change_outgoing_email<&outbound::outbox::retry>);
  table.add<op::dropLetter>(change_outgoing_email<&outbound::outbox::drop>);
}

}  // namespace chepiao::api::console
