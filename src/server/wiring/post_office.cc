#include "server/wiring/post_office.h"

#include <algorithm>
#include <cstdint>
#include <stdexcept>
#include <utility>

#include "notify/outbox/email_layout.h"
#include "notify/outbox/folder_carrier.h"
#include "notify/outbox/mail_message.h"
#include "notify/outbox/smtp_carrier.h"
#include "platform/base/await_result.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/i18n/operator_translations.h"
#include "platform/text/byte_view.h"
#include "server/settings/mail_setup.h"

namespace chepiao::app {
namespace {

std::unique_ptr<outbound::carrier> carrier_of(mail_settings const& s, post_office::parts& with) {
  if (s.server.empty()) {
    return nullptr;
  }
  if (auto server = smtp_server_of(s, with.files, with.way, with.time)) {
    return std::make_unique<outbound::smtp_carrier>(*std::move(server), with.way, with.failures);
  }
  return std::make_unique<outbound::folder_carrier>(s.server, with.files, with.time);
}

}  // namespace

post_office::post_office(mail_settings const& settings, parts with)
    : seal_{rotated_keys(with.key, with.key_rotations), with.chance},
      time_{with.time},
      channels_{{.kept = with.kept,
                 .calls = with.strangers,
                 .post = &mail_,
                 .folder = with.folder,
                 .site = with.site,
                 .files = with.files,
                 .time = with.time,
                 .chance = with.chance}} {
  static constexpr auto kColumn = std::string_view{"outbox"};
  mail_.inner.set(carrier_of(settings, with));
  auto options = outbound::outbox_options{
      .from = sender_of(settings),
      .operator_name = std::move(with.current_operator_name),
      .waits_for_assets = with.waits_for_assets,
      .topic_key = hmac_sha256(with.key, bytes_of(std::string_view{"topics"}))};
  if (!options.operator_name) {
    options.operator_name = [name = with.operator_name] { return name; };
  }
  operator_name_ = options.operator_name;
  from_.set(options.from);
  box_ = std::make_unique<outbound::outbox>(
      with.folder, std::move(options),
      outbound::letter_seal{
          .seal = [this](auto plain, auto row) { return seal_.seal(plain, {kColumn, row}); },
          .open = [this](auto sealed, auto row) { return seal_.open(sealed, {kColumn, row}); }},
      channels_, with.time);
  if (settings.server.empty()) {
    box_->set_sender(std::nullopt);
  }
}

void post_office::use_mail(std::shared_ptr<outbound::carrier> const& next,
                           outbound::mail_address const& from) {
  from_.set(from);
  mail_.inner.set(next);
  box_->set_sender(next ? std::optional{from} : std::nullopt);
}

void post_office::send_now(std::string const& to,
                           language in,
                           outbound::email_content const& content,
                           std::string id,
                           outbound::carrier::on_receipt done) {
  auto const signature = translated(operator_name_(), in);
  auto head = outbound::mail_head{.from = from_.get(),
                                  .to = outbound::mail_address_in(to).value(),
                                  .at = time_.now(),
                                  .id = std::move(id),
                                  .in = in};
  if (head.from.name.empty()) {
    head.from.name = signature;
  }
  mail_.carry({.from = head.from.address,
               .to = head.to.address,
               .message = mail_message(head, lay_out(content, in, signature, {}))},
              std::move(done));
}

void post_office::current_carrier::carry(outbound::mail email, on_receipt done) {
  if (auto const now = inner.get()) {
    auto const lock = std::lock_guard{mutex};
    return now->carry(std::move(email), std::move(done));
  }
  done({.is = outbound::receipt::outcome::try_again, .said = "there is no mail server"});
}

std::uint64_t post_office::letters_end(std::uint64_t journal_end) {
  auto const known = box_->position();
  auto const end = std::min(known.value_or(journal_end), journal_end);
  if (known != end) {
    auto const stored =
        await_result<void>([&](auto done) { box_->post_all({}, {}, end, std::move(done)); });
    if (!stored) {
      throw std::runtime_error{"outbox.db cannot be written"};
    }
  }
  return end;
}

}  // namespace chepiao::app
