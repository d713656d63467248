#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "contract/booking.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/email_address.h"
#include "identity/accounts/guest_checkouts.h"
#include "identity/accounts/guest_refusals.h"
#include "identity/accounts/imported_records.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/phone_accounts.h"
#include "identity/accounts/phone_number.h"
#include "notify/outbox/outbox.h"
#include "platform/base/await_result.h"
#include "platform/base/order_reference.h"
#include "platform/text/typed_text.h"
#include "retail/order_notices/confirmation_email.h"
#include "retail/order_notices/guest_link.h"
#include "sales/command/refusals.h"
#include "server/common/caller.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/middleware/abuse_filter.h"
#include "server/v1/contact_address.h"
#include "server/v1/endpoints.h"
#include "server/v1/guest_access.h"

// Guest checkout: starting one, opening a link, sending a lost link again, correcting the address.

namespace chepiao::api::v1 {
namespace {

constexpr auto kGuestsPerAddressMax = std::size_t{500};

// A guest uses up the same allowance as a new account, so it is no cheaper way to a fresh identity.
async_result<contract::GuestSession> begin_guest_checkout(request_context const& c,
                                                          contract::NewGuest const& body) {
  auto contact = guest_contact{};
  auto const address = TRY(contact_address(c, body));
  (body.phone ? contact.phone : contact.email) = address;
  contact.language = passenger_language(body.language);
  TRY(check_guest_checkout_on(c));
  if (!can_reach(c, address)) return refuse(refusal_code::guest_checkout_off);
  if (!c.accounts.accounts().admit_sign_up(c.request.peer)) {
    return refuse(refusal_code::too_many_attempts);
  }
  auto const begin = [&](auto done) {
    c.accounts.checkouts().begin(contact, c.request.peer,
                                 std::chrono::days{c.catalog.limits.presale_days}, std::move(done));
  };
  return async_result<guest_session>::from(begin).then(
      [&c](guest_session const& opened) -> result<contract::GuestSession> {
        c.abuse.signed_up(opened.account);
        return contract::GuestSession{.token = opened.token,
                                      .ordering_ends_at = {opened.ordering_ends_at, seconds{0}},
                                      .expires_at = {opened.expires_at, seconds{0}}};
      });
}

// The token is checked first, so that forged ones take no place in the pool.
async_result<contract::GuestOrders> list_guest_orders(request_context const& c,
                                                      contract::GuestToken const& body) {
  auto const grant = TRY(c.accounts.checkouts().verify(body.token));
  return c.run_on(pool_name::readers, [&c, grant]() -> result<contract::GuestOrders> {
    TRY(check_guest_grant(c, grant));
    auto const expiry = TRY(guest_grant_expiry(c, grant));
    auto orders = TRY(guest_orders(c, grant));
    auto out = contract::GuestOrders{.expires_at = {expiry, seconds{0}},
                                     .orders = render_orders(c, std::move(orders))};
    if (auto const profile = c.accounts.accounts().profile_of(grant.account);
        profile && !grant.order) {
      (profile->address() == profile->email ? out.email : out.phone) = profile->address();
    }
    return out;
  });
}

struct lost_link {
  std::optional<order_reference> reference{};
  std::string typed_reference;  // an imported booking has another kind
  std::string address;          // or a phone number
};

std::optional<stored_booking> booking_of_lost_link(identity const& accounts,
                                                   order_store& orders,
                                                   back_office_db& records,
                                                   lost_link const& lost,
                                                   instant now) {
  auto const guests = accounts.checkouts().with_address(lost.address, kGuestsPerAddressMax);
  auto candidates = accounts.imports().find_orders(lost.typed_reference);
  // An imported customer may not have set a password yet, and then gets the tickets this way.
  auto owners = accounts.imports().customers_with(lost.address);
  owners.insert(owners.end(), guests.begin(), guests.end());
  for (auto const guest : lost.reference ? guests : std::vector<account_id>{}) {
    if (auto const order = orders.find_by_reference(guest, *lost.reference)) {
      candidates.push_back(*order);
    }
  }
  for (auto const order : candidates) {
    auto booking = orders.find_booking(order);
    if (booking && std::ranges::count(owners, booking->orders.front().account) > 0 &&
        now < journey_end(*booking) + guest_link_lifetime(records, booking->orders.front().order)) {
      return booking;
    }
  }
  return std::nullopt;
}

void send_lost_link(identity const& accounts,
                    order_store& orders,
                    catalog_snapshot const& catalog,
                    outbound::outbox& mail,
                    stored_booking const& booking) {
  auto const guest = booking.orders.front().account;
  auto const profile = accounts.accounts().profile_of(guest);
  if (profile && accounts.checkouts().admit_link_email(guest)) {
    auto const write = accounts.checkouts().is_guest(guest) ? guest_link_email : confirmation_email;
    mail.post(write(accounts, orders, catalog, booking, {profile->email, profile->speaks}),
              [](result<void> const&) {});
  }
}

result<lost_link> lost_link_with_reference(request_context const& c, std::string_view text) {
  auto const typed = compact_number(text);
  auto const reference = parse_order_reference(typed);
  if (!reference && (typed.empty() || !c.accounts.imports().has_orders())) {
    return refuse(refusal_code::invalid_field, "reference");
  }
  return lost_link{.reference = reference, .typed_reference = typed, .address = {}};
}

// Only somebody with the code learns whether there is a match, and a mistyped reference leaves it
// valid.
result<contract::GuestToken> open_booking_by_phone(request_context const& c,
                                                   contract::GuestPhoneProof const& body) {
  auto lost = TRY(lost_link_with_reference(c, body.reference));
  lost.address = TRY(normal_phone(body.phone));
  TRY(order_history(c).catch_up_to_show());
  auto const booking = booking_of_lost_link(c.accounts, c.orders, c.records, lost, c.time.now());
  TRY(await_result<void>([&](auto done) {
    c.accounts.phones().check_code({lost.address, body.sms_code}, booking.has_value(),
                                   std::move(done));
  }));
  if (!booking) return refuse(refusal_code::unknown_order, "reference");
  auto const& first = booking->orders.front();
  return contract::GuestToken{.token = c.accounts.checkouts().link_token(
                                  {.account = first.account,
                                   .order = first.order,
                                   .expires_at = journey_end(*booking) + kGuestLinkLifetime},
                                  lost.address)};
}

// Does not wait for the search, so that neither the response nor its timing shows whether there is
// a match. The search therefore outlives the context.
result<void> resend_guest_link(request_context const& c, contract::LostGuestLink const& body) {
  auto const reference = TRY(personal_text(body.reference, "reference"));
  auto lost = TRY(lost_link_with_reference(c, reference));
  auto const email = TRY(personal_text(body.email, "email"));
  lost.address = TRY(normal_email(email));
  auto const search = [&accounts = c.accounts, &orders = c.orders, &records = c.records,
                       mail = c.mail, catalog = c.version.catalog, history = order_history(c), lost,
                       now = c.time.now()] {
    if (mail == nullptr || !history.catch_up()) return;
    auto const booking = booking_of_lost_link(accounts, orders, records, lost, now);
    // Anybody can make an unpaid booking for a stranger's address.
    if (booking && was_ticketed(booking->orders.front())) {
      send_lost_link(accounts, orders, *catalog, *mail, *booking);
    }
  };
  return c.readers.run(urgency::browse, search) ? result<void>{} : refuse(refusal_code::overloaded);
}

// Whoever got a link by mistake must not be able to take the booking over with it.
result<void> correct_guest_email(request_context const& c, contract::GuestEmail const& body) {
  auto const address = TRY(contact_address(c, body));
  auto const grant = c.accounts.checkouts().verify(TRY(bearer_token(c.request)));
  if (!grant || grant->order) return refuse(refusal_code::checkout_token_required);
  if (!can_reach(c, address) && c.outbox != nullptr) {
    return refuse(refusal_code::invalid_field, "email");
  }
  if (body.phone) {  // the confirmation goes to whatever number is named, so it counts as a code
    auto const request = TRY(sms_request_for(c, address));
    TRY(await_result<void>(
        [&](auto done) { c.accounts.phones().count_message(request, std::move(done)); }));
  }
  TRY(replace_guest_email(c, {.account = grant->account, .address = address}));
  return confirm_bookings_again(c, *grant);
}

}  // namespace

void add_guest_endpoints(endpoint_table& table) {
  table.add<op::beginGuestCheckout>(begin_guest_checkout);
  table.add<op::listGuestOrders>(list_guest_orders);
  table.add<op::resendGuestLink>(resend_guest_link);
  table.add<op::openGuestBookingByPhone>(open_booking_by_phone);
  table.add<op::correctGuestEmail>(correct_guest_email);
}

}  // namespace chepiao::api::v1
