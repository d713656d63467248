#pragma once

#include <algorithm>
#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/enum_table.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/language.h"
#include "platform/base/money.h"
#include "platform/base/result.h"
#include "platform/base/service_day.h"
#include "sales/event/reversal.h"

// Who takes the buyer's money for us: Alipay, WeChat Pay, Stripe. Each knows a payment by our
// payment_id, so that whatever is asked twice happens once.

namespace chepiao::payment {

enum class brand : std::uint8_t { alipay, wechat_pay, stripe };
inline constexpr auto kBrands = kEnumCount<brand>;
std::string_view name_of(brand);  // "wechat_pay": in URLs, settings and logs
std::optional<brand> brand_named(std::string_view);
inline constexpr auto kTestModeWarning = std::string_view{
    "the provider is in test mode: no money moves, and anyone can get test tickets. Before you "
    "sell, use its live settings."};

// What somebody is to pay. But for `until` always told the same of the same payment: providers
// compare.
struct charge {
  payment_id id;
  order_id order;
  minor_units amount{};
  currency money;
  instant begun_at{};
  instant until{};         // the order waits for it; 1970: no longer
  bool is_top_up = false;  // of an agency user's balance; it has no order
  order_id booking{};      // only for create(): the first order of its booking, if that is another
};
// No provider takes money for a payment that is older. Whoever wants to pay later begins another.
inline constexpr auto kTimeToPay = seconds{30 * 60};
// A refund can fail for 30 days after it was posted, which takes some days too.
inline constexpr auto kRefundsCanFailFor = seconds{45 * 86'400};

struct buyer {
  enum class device : std::uint8_t { computer, phone };
  device on = device::computer;
  std::string address = {};  // as the server sees it; WeChat Pay asks for it, on phones
  std::string email = {};    // may be empty; personal, so never in a trouble
  std::optional<language> speaks{};
};

// Where the buyer goes on.
struct way_to_pay {
  enum class form : std::uint8_t {
    page,     // a URL to open
    qr_text,  // to be shown as a QR code, for the provider's own application
  };
  form is{};
  std::string text;
};

// Inside the provider's own application (WeChat), the buyer first visits `url`, which returns to
// the order's page with a one-time code and this state.
struct authorization_request {
  std::string url;
  std::string state;  // only we can compute it, and it differs for each payment
};

// The signed parameters with which a page opens the application's payment sheet.
struct payment_sheet {
  std::string app_id;
  std::string timestamp;
  std::string nonce;
  std::string package;
  std::string signature;
};

struct money_seen {
  minor_units amount{};
  currency money;
  std::string reference;  // the provider's number of the transaction, at most 64 bytes
  bool is_test = false;   // in the provider's test mode: no money moved
  friend bool operator==(money_seen const&, money_seen const&) = default;
};

struct standing {
  enum class state : std::uint8_t {
    open,    // may still be paid
    paid,    // `seen` tells what
    closed,  // nothing was paid, and nothing will be
  };
  state is{};
  money_seen seen = {};
};

// Money that is due back. The number tells it from others of the same payment.
struct payout {
  payment_id payment;
  std::uint32_t number = 0;  // from 1
  minor_units amount{};
  currency money;
  minor_units paid{};                 // all of the payment
  std::string reference;              // of the payment, as it was seen
  std::vector<reversal> reversals{};  // of the payment, as far as they are recorded
  minor_units credit{};               // what the buyer has from them: not to be sent again
  bool is_held = false;               // a dispute or an earlier refund must end first
  bool is_staff_retry = false;        // staff want a new refund although one has failed
  std::uint32_t refusals = 0;         // of this payout, since the server started

  minor_units to_send() const { return amount - std::min(credit, amount); }
  // Whether a refund of this much under its number can be the one that was made for it.
  bool may_be_sent_as(minor_units sent) const {
    return sent == amount || (sent < amount && (credit > minor_units{} || !reversals.empty()));
  }
};
// "<payment>-<number>", how providers know it.
std::string name_of(payout const&);

// A reversal as its provider reports it.
struct reversal_report {
  std::string payment_reference;        // the provider's id of the payment
  std::optional<payment_id> payment{};  // where the report names it
  currency money;
  reversal what;
  instant created_at{};
  friend bool operator==(reversal_report const&, reversal_report const&) = default;
};

struct payout_standing {
  bool is_done = false;   // else it is under way: ask again with the same payout
  std::string reference;  // the provider's number of it, where it has one
  minor_units covered{};  // the part that was not sent, because of the payout's credit
  // Nothing was sent: this must be recorded first.
  std::optional<reversal_report> unrecorded{};
  bool is_held = false;  // nothing was sent: a dispute or an earlier refund must end first
};

// Why there is no outcome.
struct trouble {
  enum class kind : std::uint8_t {
    silence,  // no answer, or none to be trusted: it may have been done
    refusal,  // the provider says no
  };
  kind is{};
  std::string said;  // for staff: in the provider's words where it had some; nothing personal
  // Of a refund: the provider has it all the same, and pays it once the cause is removed.
  bool is_at_provider = false;
  bool is_of_lookup = false;  // of a refund: the provider did not say whether it has it
  // Of a refund: the provider has paid another amount under its number, which a restore has lost.
  bool is_number_taken = false;
};

template <typename T>
using told = std::move_only_function<void(std::expected<T, trouble>)>;

// What came in on a provider's notice address; headers with names in lower case.
struct incoming {
  std::vector<std::pair<std::string, std::string>> const& headers;
  std::string_view body;

  std::string_view header(std::string_view name) const;  // empty: there is none
};

// That somebody paid, and which payment.
struct receipt {
  payment_id payment;
  money_seen seen;
  friend bool operator==(receipt const&, receipt const&) = default;
};

// What the provider takes for an answer to its notice.
struct notice_answer {
  int status = 200;
  std::string_view content_type = "text/plain; charset=utf-8";
  std::string body = {};
};

// One line of what the provider says that it did on a day.
struct bill_line {
  payment_id payment;
  std::uint32_t payout = 0;  // 0: money that came in
  minor_units amount{};
  currency money;
  std::string reference;
  std::string booking = {};  // its reference, from the payment's subject; empty: a top-up, or none
  std::optional<reversal_report> reversal{};  // of a refund that we did not ask for
  friend bool operator==(bill_line const&, bill_line const&) = default;
};

// Any thread. Signs, which takes up to a millisecond: not for threads that must not block. Never
// waits for the provider; callbacks run exactly once, perhaps within the call, and must not throw.
// Ends after the outbound::caller that it was given has stopped.
class provider {
 public:
  virtual ~provider() = default;

  // Fetches what its signatures are checked with. At the start, and every few hours.
  virtual void renew_keys() {}

  virtual bool takes(currency) const = 0;
  // Whether the settings are those of the provider's test mode, in which anybody can pay.
  virtual bool is_in_test_mode() const { return false; }
  // Twice for the same charge: the same payment. The device may be another one.
  virtual void create(charge const&, buyer const&, told<way_to_pay>) = 0;
  // Whether buyers can pay inside the provider's application. If so, the next two replace create().
  virtual bool has_sheet() const { return false; }
  virtual authorization_request authorize(charge const&) const { return {}; }
  // Nothing if the code is wrong, used or too old.
  virtual void create_sheet(charge const&,
                            std::string_view /*code*/,
                            told<std::optional<payment_sheet>> done) {
    done(std::nullopt);
  }
  virtual void query(charge const&, told<standing>) = 0;
  // Closes what is open; tells how it stands then, which may be paid.
  virtual void close(charge const&, told<standing>) = 0;
  // Until it is done: may be asked any number of times, the buyer gets it once.
  virtual void refund(payout const&, told<payout_standing>) = 0;

  // Nothing for a genuine notice of something else. Refusal: notice_invalid. Looks at nothing that
  // is not covered by a signature; the amount is for the caller to compare.
  virtual result<std::optional<receipt>> read(incoming const&) = 0;
  virtual notice_answer answer(bool is_taken) const = 0;

  // What it did on that day of its own calendar; only our payments. A day is ready by the next
  // noon.
  virtual void bill(service_day, told<std::vector<bill_line>>) = 0;

  // The reversal that a genuine notice reports, if any.
  virtual std::optional<reversal_report> read_reversal(incoming const&) { return std::nullopt; }
  // Asks for what the notice has left out of it.
  virtual void complete_reversal(reversal_report report, told<reversal_report> tell) {
    tell(std::move(report));
  }
  // The current state of the failed and external refunds created since then, and of all recent
  // disputes. May include those of payments that are not ours.
  virtual void list_reversals(instant /*since*/, told<std::vector<reversal_report>> tell) {
    tell(std::vector<reversal_report>{});
  }
};

}  // namespace chepiao::payment
