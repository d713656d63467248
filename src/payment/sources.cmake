set(CC alipay.cc alipay_bill.cc alipay_text.cc cashier.cc chinese.cc compare.cc json_parts.cc provider.cc rsa.cc set_up.cc
       stripe.cc stripe_signature.cc troubles.cc wechat_bill.cc wechat_cipher.cc wechat_keys.cc wechat_pay.cc)
set(H alipay.h alipay_text.h back_off.h bill_text.h cashier.h chinese.h compare.h json_parts.h provider.h rsa.h set_up.h
      shop_front.h stripe.h stripe_signature.h till.h troubles.h wechat_bill.h wechat_cipher.h wechat_keys.h wechat_pay.h)
