#include "server/console/approvals/within_limit.h"

#include "back_office/counter/counter_services.h"
#include "identity/accounts/identity.h"
#include "platform/base/bytes.h"
#include "server/console/approvals/caller_limits.h"
#include "server/console/approvals/held_request.h"
#include "server/endpoint/typed_call.h"

namespace chepiao::api::console {
namespace {

std::uint64_t fingerprint_of(request_context const& c, held_request const& request) {
  auto identified = byte_writer{};
  identified.put_text("limit");
  identified.put_text(to_text(request));
  auto const digest = c.accounts.signature().of(identified.bytes());
  return byte_reader{digest}.get<std::uint64_t>();
}

}  // namespace

result<std::int64_t> claim_limit(request_context const& c, staff_spending const& spending) {
  auto const request =
      held_request{.operation = std::string{c.operation.id},
                   .path = c.request.path,
                   .captures = c.request.captures,
                   .query = c.request.query,
                   .key = std::string{c.request.header("idempotency-key").value_or("")},
                   .body = TRY(body_meaning(c, spending.secret))};
  auto without_key = request;
  without_key.key.clear();
  // The margin is for the time that an attempt takes to reach the engine.
  auto const key_lifetime = milliseconds{c.catalog.limits.key_lifetime} * 9 / 10;
  return c.counter.limits.claim(
      caller_as_requester(c, spending.kind),
      {.kind = spending.kind,
       .money = c.schedule.money,
       .amount = spending.is_unlimited ? kUnlimitedAmount : spending.amount,
       .beneficiary = spending.beneficiary,
       .fingerprint = fingerprint_of(c, request),
       .meaning = fingerprint_of(c, without_key),
       .repeatable_for = spending.repeatable_for.value_or(key_lifetime),
       .request = to_text(request)});
}

void settle_limit(request_context const& c, std::int64_t claim, std::optional<refusal_id> refused) {
  if (!refused) {
    c.counter.limits.finish(claim);
  } else if (!is_temporary(*refused)) {  // after a temporary one, the money may have moved
    c.counter.limits.release(claim);
  }
}

}  // namespace chepiao::api::console
