// Staff issue vouchers as goodwill, and void them.

#include "server/v1/vouchers.h"

#include <utility>

#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "sales/command/product_refusals.h"
#include "server/common/caller.h"
#include "server/common/voucher_code.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

result<minor_units> voucher_balance(request_context const& c, voucher_id id) {
  return await_result<minor_units>([&](auto done) { c.sales.find_balance(id, std::move(done)); });
}

// The id follows from the request, so a retry finds the voucher that it has issued.
result<contract::Voucher> issue_goodwill(request_context const& c,
                                         contract::NewVoucher const& body) {
  auto request = byte_writer{};
  request.put_text("goodwill");
  request.put(c.caller);
  request.put_text(TRY(idempotency_key(c.request)));
  request.put(count(body.amount.as<minor_units>()));
  auto const digest = c.accounts.signature().of(request.bytes());
  auto const command =
      issue_voucher{.voucher = voucher_from(byte_reader{digest}.get<std::uint64_t>(), false),
                    .amount = body.amount.as<minor_units>(),
                    .staff = c.caller};
  TRY(await_result<void>([&](auto done) { c.sales.submit_operation(command, std::move(done)); }));
  return v1::voucher_json(c, command.voucher, TRY(voucher_balance(c, command.voucher)));
}

result<contract::Voucher> void_any_voucher(request_context const& c,
                                           contract::VoucherCode const& body) {
  auto const id = parse_voucher_code(c.accounts.signature(), body.code);
  if (!id) return refuse(refusal_code::unknown_voucher, "code");
  auto const balance = TRY(voucher_balance(c, *id));
  auto const command = void_voucher{.voucher = *id, .staff = c.caller};
  TRY(await_result<void>([&](auto done) { c.sales.submit_operation(command, std::move(done)); }));
  return v1::voucher_json(c, *id, balance);
}

}  // namespace

void add_voucher_endpoints(endpoint_table& table) {
  table.add<op::issueVoucher>(issue_goodwill);
  table.add<op::voidVoucher>(void_any_voucher);
}

}  // namespace chepiao::api::console
