#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sales/read_model/order_record.h"
#include "sales/read_model/order_store.h"

// The split of refunds over an order's payments. For events without a route, this follows
// till::move and till::take_last. Orders that an earlier release stored may lack their funding;
// their split is then unknown.

namespace chepiao {

// The usual order, with one online payment and no refund, stores none.
stored_funding funding_of(order_record const&);

void add_funding(std::vector<funding_share>& left, funding_share const&);
// Takes as much of the amount as there is.
std::vector<funding_share> take_funding(std::vector<funding_share>& left, minor_units amount);
// Gives as much of `to.amount` as there is in the tender `from` to the other, and returns how much.
minor_units replace_tender(std::vector<funding_share>& left,
                           std::string_view from,
                           tender_share const& to);

minor_units sum_of_shares(std::span<funding_share const>);

// One share for each source.
std::vector<funding_share> shares_by_source(refund_route const&);
// What the booking's payments have not got back.
std::vector<funding_share> funding_left(stored_booking const&);
// Whether the voucher has paid nothing for the booking. If it has a refund, it replaces a void one.
bool is_replacement_voucher(stored_booking const&, voucher_id);
// The next two give nothing if the split is unknown.
std::optional<booking_refunds> refunds_of(stored_booking const&);
// Of the refunds made at that moment, which add up to `amount`.
std::vector<funding_share> refund_split(stored_booking const&, instant at, minor_units amount);

}  // namespace chepiao
