#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "notify/outbox/call_list.h"
#include "notify/outbox/carrier.h"
#include "notify/outbox/delivery_queue.h"
#include "notify/outbox/letter.h"
#include "notify/outbox/letter_rows.h"
#include "notify/outbox/letter_text.h"
#include "notify/outbox/mail_address.h"
#include "notify/outbox/sms.h"
#include "platform/base/clock.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao::outbound {

// One letter as staff sees it.
struct sent_letter {
  std::uint64_t id = 0;
  letter_kind kind{};
  letter_state state{};
  std::string to;    // masked
  std::string said;  // by the mail server, the last time; empty before
  std::uint32_t attempts = 0;
  instant posted_at{};
  instant next_at{};       // as in letter_row
  bool can_retry = false;  // its text is still there
  std::string booking;     // the reference, if it is about one
};

struct outbox_figures {
  std::uint64_t waiting = 0;
  std::uint64_t under_way = 0;
  std::uint64_t sent = 0;       // since the start, like the rest
  std::uint64_t postponed = 0;  // attempts that failed for now
  std::uint64_t failed = 0;
};

// News of a disruption that a buyer has to get, by a message or else from staff.
struct owed_news {
  order_id booking;
  departure_id departure;
  letter_kind kind{};
  instant ends_at{};                       // as in passenger_call
  std::optional<std::size_t> letter = {};  // the index of its email or text, if it has one
};

struct outbox_options {
  mail_address from;
  // The operator's name, which can change while the server runs. It signs emails, and names the
  // sender if `from` has no name. Without it, emails are signed with `from`.
  std::function<std::string()> operator_name = {};
  std::size_t waiting_max = 1'000'000;     // letters about orders get half of the places
  milliseconds patience_at_the_end{5000};  // for those under way when it stops
  bool waits_for_assets = false;           // nothing is sent before use_assets()
  digest256 topic_key{};  // so that a stored topic does not confirm a guess at its address
};

// What is added to an email when it is sent, so that the queue stays small. Any thread.
struct email_assets {
  std::function<email_brand()> brand = {};
  // The files of an email with kFilesOfFact. Runs on several threads of low priority and may
  // block. If it throws, the email is tried again; only after the fifth time it goes without them.
  std::function<std::vector<mail_attachment>(letter const&)> files = {};
};

// The server's delivery_queue and its worker thread.
// DIR/outbox.db: letters that wait, and what became of the others. A letter is tried again after 15
// seconds, then after four times as long each time, at most four hours, for three days; one with a
// code only as long as that is good for anything. Trouble of the mail server does not count, for up
// to 30 days. It is sent at least once: should the program die between the server's word and ours,
// again. What was sent is remembered for three days without its text, what failed for 14 days.
class outbox final : public letter_box {
 public:
  // What it is given outlives it, but for the carrier's answers, which may come later. Throws
  // unusable_database, sql::error.
  outbox(std::filesystem::path const& data_folder, outbox_options, letter_seal, carrier&, clock&);
  ~outbox() override;  // stop()

  // Once, and only with `waits_for_assets`. They are used until stop().
  void use_assets(email_assets);

  // Replaces `from` of the options. Nothing means that there is no mail server.
  void set_sender(std::optional<mail_address>);
  bool sends_email() const override;
  // Replaces the SMS provider, also for messages that wait. Null means that there is none.
  void set_sms(std::shared_ptr<sms_service const>);
  std::shared_ptr<sms_service const> sms_provider() const;
  bool sends_text(std::string_view number, message_subject) const override;
  bool has_bounced(std::string const& address) const override;
  // Whether messages go to this email address or phone number now.
  bool reaches(std::string_view address) const;

  // Further refusal: invalid_field, naming "to" when that is no address, or the fact that is
  // missing.
  void post(letter, std::move_only_function<void(result<void>)>) override;

  // Letters that follow from the journal up to `seq`, all of them and that number, or nothing.
  // Those that cannot be sent (no address) are left out.
  void post_all(std::vector<letter>,
                std::vector<owed_news>,
                std::uint64_t seq,
                std::move_only_function<void(result<void>)>);
  // The newest such number; nothing when there never was one. Reads the disk.
  std::optional<std::uint64_t> position();

  // Those below `before`, newest first. Reads the disk.
  std::vector<sent_letter> list(letter_state, std::uint64_t before, std::size_t limit);
  // Sends it at once, also one that failed, unless a later one of its topic was sent. Refusals:
  // unknown_message, storage_full, stopping.
  void retry(std::uint64_t id, std::move_only_function<void(result<void>)>);
  // Never sends it. Refusals likewise.
  void drop(std::uint64_t id, std::move_only_function<void(result<void>)>);
  // Never sends what is left of these topics for that address. Refusals: as for forget().
  void drop_topics(std::vector<std::string> topics,
                   std::string address,
                   std::move_only_function<void(result<void>)>);

  // As due_calls(). Reads the disk.
  std::vector<passenger_call> calls(std::size_t limit);
  // Staff have told the passenger. An unknown id is no error. Refusals: storage_full, stopping.
  void end_call(std::int64_t id, std::move_only_function<void(result<void>)>);

  // Never sends any that is left for this address, "lina@example.org"; what it did send stays
  // listed under the masked one for three days. Refusals: storage_full, stopping, overloaded.
  // Those posted after `posted_until` stay.
  void forget(std::string address,
              std::move_only_function<void(result<void>)>,
              instant posted_until = instant::max());

  outbox_figures figures() const;
  void wake();  // looks at the clock again: for clocks that are moved by hand
  // Begins no more letters, waits a little for those under way. Idempotent.
  void stop();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::outbound
