/*
 * The functions log, log1p, exp and pow are translations of fdlibm 5.3, https://www.netlib.org/fdlibm:
 *
 * Copyright (C) 1993, 2004 by Sun Microsystems, Inc. All rights reserved.
 *
 * Developed at SunSoft, a Sun Microsystems, Inc. business.
 * Permission to use, copy, modify, and distribute this software is freely granted, provided that this notice is preserved.
 */
package dev.orrery.play.standin;

/**
 * The functions of {@link StrictMath} that browsers compute with other last bits. The names of variables and constants are
 * those of fdlibm, so that both can be read side by side.
 */
@SuppressWarnings({"checkstyle:all", "UnnecessaryParentheses"})
public final class Fdlibm {
    private static final double LN2_HI = 0x1.62e42feep-1;
    private static final double LN2_LO = 0x1.a39ef35793c76p-33;
    private static final double TWO54 = 0x1.0p54;

    private static final double LG1 = 0x1.5555555555593p-1;
    private static final double LG2 = 0x1.999999997fa04p-2;
    private static final double LG3 = 0x1.2492494229359p-2;
    private static final double LG4 = 0x1.c71c51d8e78afp-3;
    private static final double LG5 = 0x1.7466496cb03dep-3;
    private static final double LG6 = 0x1.39a09d078c69fp-3;
    private static final double LG7 = 0x1.2f112df3e5244p-3;

    private Fdlibm() {}

    private static int high(double x) {
        return (int) (Double.doubleToRawLongBits(x) >>> 32);
    }

    private static int low(double x) {
        return (int) Double.doubleToRawLongBits(x);
    }

    private static double withHigh(double x, int high) {
        return Double.longBitsToDouble((Double.doubleToRawLongBits(x) & 0xFFFF_FFFFL) | (long) high << 32);
    }

    private static double withoutLow(double x) {
        return Double.longBitsToDouble(Double.doubleToRawLongBits(x) & 0xFFFF_FFFF_0000_0000L);
    }

    /** See {@link StrictMath#log}; fdlibm's {@code e_log.c}. */
    public static double log(double x) {
        int hx = high(x);
        int k = 0;
        if (hx < 0x00100000) {
            if (((hx & 0x7fffffff) | low(x)) == 0) {
                return Double.NEGATIVE_INFINITY;
            }
            if (hx < 0) {
                return Double.NaN;
            }
            k -= 54;
            x *= TWO54;
            hx = high(x);
        }
        if (hx >= 0x7ff00000) {
            return x + x;
        }
        k += (hx >> 20) - 1023;
        hx &= 0x000fffff;
        int i = (hx + 0x95f64) & 0x100000;
        x = withHigh(x, hx | (i ^ 0x3ff00000));
        k += i >> 20;
        double f = x - 1.0;
        double dk = k;
        if ((0x000fffff & (2 + hx)) < 3) {
            if (f == 0.0) {
                return k == 0 ? 0.0 : dk * LN2_HI + dk * LN2_LO;
            }
            double r = f * f * (0.5 - 0.3333333333333333 * f);
            return k == 0 ? f - r : dk * LN2_HI - ((r - dk * LN2_LO) - f);
        }
        double s = f / (2.0 + f);
        double z = s * s;
        i = hx - 0x6147a;
        double w = z * z;
        int j = 0x6b851 - hx;
        double t1 = w * (LG2 + w * (LG4 + w * LG6));
        double t2 = z * (LG1 + w * (LG3 + w * (LG5 + w * LG7)));
        i |= j;
        double r = t2 + t1;
        if (i > 0) {
            double hfsq = 0.5 * f * f;
            return k == 0 ? f - (hfsq - s * (hfsq + r)) : dk * LN2_HI - ((hfsq - (s * (hfsq + r) + dk * LN2_LO)) - f);
        }
        return k == 0 ? f - s * (f - r) : dk * LN2_HI - ((s * (f - r) - dk * LN2_LO) - f);
    }

    /** See {@link StrictMath#log1p}; fdlibm's {@code s_log1p.c}. */
    public static double log1p(double x) {
        int hx = high(x);
        int ax = hx & 0x7fffffff;
        int k = 1;
        int hu = 1;
        double f = 0;
        double c = 0;
        if (hx < 0x3FDA827A) {
            if (ax >= 0x3ff00000) {
                return x == -1.0 ? Double.NEGATIVE_INFINITY : Double.NaN;
            }
            if (ax < 0x3e200000) {
                return ax < 0x3c900000 ? x : x - x * x * 0.5;
            }
            if (hx > 0 || hx <= 0xbfd2bec3) {
                k = 0;
                f = x;
                hu = 1;
            }
        }
        if (hx >= 0x7ff00000) {
            return x + x;
        }
        if (k != 0) {
            double u;
            if (hx < 0x43400000) {
                u = 1.0 + x;
                hu = high(u);
                k = (hu >> 20) - 1023;
                c = (k > 0) ? 1.0 - (u - x) : x - (u - 1.0);
                c /= u;
            } else {
                u = x;
                hu = high(u);
                k = (hu >> 20) - 1023;
                c = 0;
            }
            hu &= 0x000fffff;
            if (hu < 0x6a09e) {
                u = withHigh(u, hu | 0x3ff00000);
            } else {
                k += 1;
                u = withHigh(u, hu | 0x3fe00000);
                hu = (0x00100000 - hu) >> 2;
            }
            f = u - 1.0;
        }
        double hfsq = 0.5 * f * f;
        if (hu == 0) {
            if (f == 0.0) {
                if (k == 0) {
                    return 0.0;
                }
                c += k * LN2_LO;
                return k * LN2_HI + c;
            }
            double r = hfsq * (1.0 - 0.6666666666666666 * f);
            return k == 0 ? f - r : k * LN2_HI - ((r - (k * LN2_LO + c)) - f);
        }
        double s = f / (2.0 + f);
        double z = s * s;
        double r = z * (LG1 + z * (LG2 + z * (LG3 + z * (LG4 + z * (LG5 + z * (LG6 + z * LG7))))));
        return k == 0 ? f - (hfsq - s * (hfsq + r)) : k * LN2_HI - ((hfsq - (s * (hfsq + r) + (k * LN2_LO + c))) - f);
    }

    private static final double P1 = 0x1.555555555553ep-3;
    private static final double P2 = -0x1.6c16c16bebd93p-9;
    private static final double P3 = 0x1.1566aaf25de2cp-14;
    private static final double P4 = -0x1.bbd41c5d26bf1p-20;
    private static final double P5 = 0x1.6376972bea4dp-25;

    /** See {@link StrictMath#exp}; fdlibm's {@code e_exp.c}. */
    public static double exp(double x) {
        double hi = 0;
        double lo = 0;
        int k = 0;
        int hx = high(x);
        int xsb = hx >>> 31;
        hx &= 0x7fffffff;
        if (hx >= 0x40862E42) {
            if (hx >= 0x7ff00000) {
                return Double.isNaN(x) ? x + x : xsb == 0 ? x : 0.0;
            }
            if (x > 0x1.62e42fefa39efp9) {
                return Double.POSITIVE_INFINITY;
            }
            if (x < -0x1.74910d52d3051p9) {
                return 0.0;
            }
        }
        if (hx > 0x3fd62e42) {
            if (hx < 0x3FF0A2B2) {
                hi = xsb == 0 ? x - LN2_HI : x + LN2_HI;
                lo = xsb == 0 ? LN2_LO : -LN2_LO;
                k = 1 - xsb - xsb;
            } else {
                k = (int) (0x1.71547652b82fep0 * x + (xsb == 0 ? 0.5 : -0.5));
                hi = x - k * LN2_HI;
                lo = k * LN2_LO;
            }
            x = hi - lo;
        } else if (hx < 0x3e300000) {
            return 1.0 + x;
        }
        double t = x * x;
        double c = x - t * (P1 + t * (P2 + t * (P3 + t * (P4 + t * P5))));
        if (k == 0) {
            return 1.0 - ((x * c) / (c - 2.0) - x);
        }
        double y = 1.0 - ((lo - (x * c) / (2.0 - c)) - hi);
        return k >= -1021 ? withHigh(y, high(y) + (k << 20)) : withHigh(y, high(y) + ((k + 1000) << 20)) * 0x1.0p-1000;
    }

    private static final double[] BP = {1.0, 1.5};
    private static final double[] DP_H = {0.0, 0x1.2b8034p-1};
    private static final double[] DP_L = {0.0, 0x1.cfdeb43cfd006p-27};
    private static final double L1 = 0x1.3333333333303p-1;
    private static final double L2 = 0x1.b6db6db6fabffp-2;
    private static final double L3 = 0x1.55555518f264dp-2;
    private static final double L4 = 0x1.17460a91d4101p-2;
    private static final double L5 = 0x1.d864a93c9db65p-3;
    private static final double L6 = 0x1.a7e284a454eefp-3;

    /** See {@link StrictMath#pow}; fdlibm's {@code e_pow.c}. */
    public static double pow(double x, double y) {
        int hx = high(x);
        int lx = low(x);
        int hy = high(y);
        int ly = low(y);
        int ix = hx & 0x7fffffff;
        int iy = hy & 0x7fffffff;
        if ((iy | ly) == 0) {
            return 1.0;
        }
        if (Double.isNaN(x) || Double.isNaN(y)) {
            return x + y;
        }
        int yisint = hx < 0 ? parity(iy, ly) : 0;
        if (ly == 0) {
            if (iy == 0x7ff00000) {
                if (((ix - 0x3ff00000) | lx) == 0) {
                    return Double.NaN;
                }
                return ix >= 0x3ff00000 ? (hy >= 0 ? y : 0.0) : (hy < 0 ? -y : 0.0);
            }
            if (iy == 0x3ff00000) {
                return hy < 0 ? 1.0 / x : x;
            }
            if (hy == 0x40000000) {
                return x * x;
            }
            if (hy == 0x3fe00000 && hx >= 0) {
                return Math.sqrt(x);
            }
        }
        double ax = Math.abs(x);
        if (lx == 0 && (ix == 0x7ff00000 || ix == 0 || ix == 0x3ff00000)) {
            double z = hy < 0 ? 1.0 / ax : ax;
            if (hx < 0) {
                if (((ix - 0x3ff00000) | yisint) == 0) {
                    return Double.NaN;
                }
                return yisint == 1 ? -z : z;
            }
            return z;
        }
        int n = (hx >> 31) + 1;
        if ((n | yisint) == 0) {
            return Double.NaN;
        }
        double s = (n | (yisint - 1)) == 0 ? -1.0 : 1.0;
        double t1;
        double t2;
        if (iy > 0x41e00000) {
            if (iy > 0x43f00000) {
                if (ix <= 0x3fefffff) {
                    return hy < 0 ? Double.POSITIVE_INFINITY : 0.0;
                }
                if (ix >= 0x3ff00000) {
                    return hy > 0 ? Double.POSITIVE_INFINITY : 0.0;
                }
            }
            if (ix < 0x3fefffff) {
                return hy < 0 ? s * Double.POSITIVE_INFINITY : s * 0.0;
            }
            if (ix > 0x3ff00000) {
                return hy > 0 ? s * Double.POSITIVE_INFINITY : s * 0.0;
            }
            double t = ax - 1.0;
            double w = (t * t) * (0.5 - t * (0.3333333333333333 - t * 0.25));
            double u = 0x1.715476p0 * t;
            double v = t * 0x1.4ae0bf85ddf44p-26 - w * 0x1.71547652b82fep0;
            t1 = withoutLow(u + v);
            t2 = v - (t1 - u);
        } else {
            n = 0;
            if (ix < 0x00100000) {
                ax *= 0x1.0p53;
                n -= 53;
                ix = high(ax);
            }
            n += (ix >> 20) - 0x3ff;
            int j = ix & 0x000fffff;
            ix = j | 0x3ff00000;
            int k;
            if (j <= 0x3988E) {
                k = 0;
            } else if (j < 0xBB67A) {
                k = 1;
            } else {
                k = 0;
                n += 1;
                ix -= 0x00100000;
            }
            ax = withHigh(ax, ix);
            double u = ax - BP[k];
            double v = 1.0 / (ax + BP[k]);
            double ss = u * v;
            double sh = withoutLow(ss);
            double th = withHigh(0.0, ((ix >> 1) | 0x20000000) + 0x00080000 + (k << 18));
            double tl = ax - (th - BP[k]);
            double sl = v * ((u - sh * th) - sh * tl);
            double s2 = ss * ss;
            double r = s2 * s2 * (L1 + s2 * (L2 + s2 * (L3 + s2 * (L4 + s2 * (L5 + s2 * L6)))));
            r += sl * (sh + ss);
            s2 = sh * sh;
            th = withoutLow(3.0 + s2 + r);
            tl = r - ((th - 3.0) - s2);
            u = sh * th;
            v = sl * th + tl * ss;
            double ph = withoutLow(u + v);
            double pl = v - (ph - u);
            double zh = 0x1.ec709ep-1 * ph;
            double zl = -0x1.e2fe0145b01f5p-28 * ph + pl * 0x1.ec709dc3a03fdp-1 + DP_L[k];
            double t = n;
            t1 = withoutLow(((zh + zl) + DP_H[k]) + t);
            t2 = zl - (((t1 - t) - DP_H[k]) - zh);
        }
        double y1 = withoutLow(y);
        double pl = (y - y1) * t1 + y * t2;
        double ph = y1 * t1;
        double z = pl + ph;
        int j = high(z);
        int i = low(z);
        if (j >= 0x40900000) {
            if (((j - 0x40900000) | i) != 0 || pl + 0x1.71547652b82fep-54 > z - ph) {
                return s * Double.POSITIVE_INFINITY;
            }
        } else if ((j & 0x7fffffff) >= 0x4090cc00) {
            if (((j - 0xc090cc00) | i) != 0 || pl <= z - ph) {
                return s * 0.0;
            }
        }
        return s * powerOfTwo(pl, ph, j);
    }

    /** Returns 0 if a number is not an integer, 1 if it is odd, and 2 if it is even. */
    private static int parity(int iy, int ly) {
        if (iy >= 0x43400000) {
            return 2;
        }
        if (iy >= 0x3ff00000) {
            int k = (iy >> 20) - 0x3ff;
            if (k > 20) {
                int j = ly >>> (52 - k);
                return j << (52 - k) == ly ? 2 - (j & 1) : 0;
            }
            if (ly == 0) {
                int j = iy >> (20 - k);
                return j << (20 - k) == iy ? 2 - (j & 1) : 0;
            }
        }
        return 0;
    }

    /** Returns 2^(ph + pl); {@code j} is the high word of the sum. */
    private static double powerOfTwo(double pl, double ph, int j) {
        int i = j & 0x7fffffff;
        int k = (i >> 20) - 0x3ff;
        int n = 0;
        if (i > 0x3fe00000) {
            n = j + (0x00100000 >> (k + 1));
            k = ((n & 0x7fffffff) >> 20) - 0x3ff;
            double t = withHigh(0.0, n & ~(0x000fffff >> k));
            n = ((n & 0x000fffff) | 0x00100000) >> (20 - k);
            if (j < 0) {
                n = -n;
            }
            ph -= t;
        }
        double t = withoutLow(pl + ph);
        double u = t * 0x1.62e43p-1;
        double v = (pl - (t - ph)) * 0x1.62e42fefa39efp-1 + t * -0x1.05c610ca86c39p-29;
        double z = u + v;
        double w = v - (z - u);
        t = z * z;
        double t1 = z - t * (P1 + t * (P2 + t * (P3 + t * (P4 + t * P5))));
        double r = (z * t1) / (t1 - 2.0) - (w + z * w);
        z = 1.0 - (r - z);
        j = high(z) + (n << 20);
        return (j >> 20) <= 0 ? scalb(z, n) : withHigh(z, j);
    }

    /** See {@link StrictMath#scalb}. */
    public static double scalb(double x, int exponent) {
        int n = Math.max(-2099, Math.min(2099, exponent));
        int step = n < 0 ? -512 : 512;
        double power = n < 0 ? 0x1.0p-512 : 0x1.0p512;
        int rest = n % 512;
        double scaled = x * Double.longBitsToDouble((long) (rest + 1023) << 52);
        for (int left = n - rest; left != 0; left -= step) {
            scaled *= power;
        }
        return scaled;
    }
}
